# Creates the database on the volume of cards-0, once, before the first deployment. Never automate
# this step: a lost volume also looks empty.

# The StatefulSet adopts this claim by its name.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-cards-0, namespace: cards}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
---
apiVersion: v1
kind: Pod
metadata:
  # `kubectl apply` refuses a generated name, so applying the whole directory cannot run this pod.
  generateName: create-database-
  namespace: cards
  labels: {app: create-database}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: pawl
      image: registry.example.com/card-service:1
      command: [pawl, database, create]
      args: [--node=cards-0, --data=/var/lib/cards/data, --store=mvstore, --kek=/etc/cards/kek/kek]
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /var/lib/cards}
        - {name: tmp, mountPath: /tmp}
        - {name: kek, mountPath: /etc/cards/kek}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-cards-0}
    - name: tmp
      emptyDir: {sizeLimit: 256Mi}
    - name: kek
      secret: {secretName: kek, defaultMode: 288}
