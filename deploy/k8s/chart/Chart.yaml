apiVersion: v2
name: culver
description: An IMAP mail store that scales out on Apache Cassandra
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">= 1.30.0-0"
