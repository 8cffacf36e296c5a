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
            - name: CULVER_SPAM_RSPAMD
              value: http://rspamd.rspamd.svc:11334
            - name: CULVER_SPAM_PASSWORD_FILE
              value: /etc/culver/rspamd/password
          volumeMounts:
            - name: rspamd
              mountPath: /etc/culver/rspamd
      volumes:
        - name: rspamd
          secret:
            secretName: rspamd
