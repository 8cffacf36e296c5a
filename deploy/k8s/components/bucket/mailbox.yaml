apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailbox
spec:
  template:
    spec:
      containers:
        - name: culver
          env:
            - name: CULVER_OBJECTS_ENDPOINT
              value: https://s3.example.org
            - name: CULVER_OBJECTS_REGION
              value: us-east-1
            - name: CULVER_OBJECTS_BUCKET
              value: example-mail
            - name: CULVER_OBJECTS_ACCESS_KEY_FILE
              value: /etc/culver/bucket/access-key
            - name: CULVER_OBJECTS_SECRET_KEY_FILE
              value: /etc/culver/bucket/secret-key
          volumeMounts:
            - name: bucket
              mountPath: /etc/culver/bucket
      volumes:
        - name: bucket
          secret:
            secretName: bucket
