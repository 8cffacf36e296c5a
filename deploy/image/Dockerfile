# The image of all roles. In the root of the project, after ./mvnw package -Dmaven.test.skip=true:
#   docker build -f deploy/image/Dockerfile -t culver:VERSION .
FROM debian:bookworm-slim AS files
ADD deploy/target/culver-*-linux-*.tar.gz /image/opt/

# Of Debian, only the libraries that Culver needs, a shell, and tar for "kubectl cp". Each package brings
# its copyright file; gcc-12-base has those of libgcc-s1 and libstdc++6.
RUN cd /image && mv opt/culver-* opt/culver && mkdir -p usr/bin usr/lib usr/lib64 usr/sbin var/lib/dpkg/status.d && \
    for package in base-files bash coreutils dash gcc-12-base grep libacl1 libattr1 libc-bin libc6 libgcc-s1 libgmp10 \
        libpcre2-8-0 libselinux1 libstdc++6 libtinfo6 tar zlib1g; do \
        dpkg -s $package > var/lib/dpkg/status.d/$package && dpkg -L $package || exit 1; \
    done | sort -u | while read -r file; do [ ! -e "$file" ] || echo ".$file"; done | \
    tar -C / -c --no-recursion -T - ./etc/passwd ./etc/group ./etc/nsswitch.conf | tar -x && \
    install -d -o 10001 -g 10001 -m 700 var/lib/culver

FROM scratch
COPY --from=files /image /
ENV PATH=/opt/culver/bin:/usr/local/bin:/usr/bin:/bin LC_ALL=C.UTF-8 HOME=/var/lib/culver

# Commands such as "kubectl exec POD -- culver account add alice" find the service by ./data. Everything but this
# directory and /tmp can be read-only.
WORKDIR /var/lib/culver
VOLUME /var/lib/culver
USER 10001:10001
EXPOSE 1143 1993 1110 1995 1024 1443 1444 7143 7144 8143
ENTRYPOINT ["culver"]
CMD ["serve"]
