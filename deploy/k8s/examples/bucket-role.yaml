# Further values for a bucket on AWS that is used with a role instead of keys (IRSA). EKS Pod Identity does not work.
# Create the service account first. The role must trust it, and also "restore-account" in the same namespace.
bucket:
  name: example-mail
  endpoint: https://s3.us-east-1.amazonaws.com
  # Those of your VPC's interface endpoints for S3 and for STS.
  networks: [10.0.2.0/24]
config:
  objects:
    role: arn:aws:iam::123456789012:role/culver
    sts-endpoint: https://sts.us-east-1.amazonaws.com
mailbox:
  pod: {serviceAccountName: mailbox}
