# Publishes the image for both processors, and the chart, in the registry of this repository, if a full run of CI passes on the tag.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read
  packages: write

env:
  TOKEN: ${{ github.token }}

jobs:
  ci:
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml

  image:
    needs: ci
    strategy:
      matrix:
        include:
          - {runner: ubuntu-24.04, arch: amd64}
          - {runner: ubuntu-24.04-arm, arch: arm64}
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: env -u TOKEN ./mvnw -B package -Dmaven.test.skip=true
      - name: Build, try and push
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          tag=$version-${{ matrix.arch }}
          docker build -f deploy/image/Dockerfile -t "$image:$tag" .
          docker build -f deploy/image/load.Dockerfile --build-arg "CULVER=$image:$tag" -t "$image-load:$tag" .
          docker run "$image:$tag" --version | grep -F "culver $version "
          docker run "$image:$tag" serve --check --insecure-plaintext-login
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$image:$tag"
          docker push "$image-load:$tag"

  chart:
    needs: image
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v4
      - name: Join the images, and push a chart that names them
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          for name in "$image" "$image-load"; do
            docker buildx imagetools create -t "$name:$version" "$name:$version-amd64" "$name:$version-arm64"
          done
          sed -i "s,repository: culver$,repository: $image,; s,manual: .*,manual: $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME," \
            deploy/k8s/chart/values.yaml
          helm package deploy/k8s/chart --version "$version" --app-version "$version"
          helm registry login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm push "culver-$version.tgz" "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
