# shellcheck shell=bash
# What the parts on Kubernetes share. Their arguments are the last release's checkout, a context, and a command that imports an image.
# shellcheck source=Tests/Containers/checks.sh
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
export release=$1 import_image=$3
export NAMESPACE=stonepot-test-$RANDOM REGISTRY=localhost
export CHART=$root/cluster/helm

# They would win over the file.
unset "${!HELM_KUBE@}" HELM_NAMESPACE
kubectl config view --context "$2" --minify --flatten > kubeconfig
export KUBECONFIG=$work/kubeconfig
kubectl config set-context --current --namespace "$NAMESPACE" > /dev/null
kubectl create namespace "$NAMESPACE" > /dev/null
clean_up() {
  kubectl get pods,events
  kubectl logs --selector part --prefix --timestamps --tail=-1 --ignore-errors
  kubectl delete namespace "$NAMESPACE" --wait=false
}
kubectl label namespace "$NAMESPACE" pod-security.kubernetes.io/enforce=restricted > /dev/null

# Two processors cannot give each pod its default request.
cat > values.yaml << END
settings: {message-rate: "off", address-limits: "off", address-rooms: "off", key-rate: "off"}
nodes: {resources: {requests: {cpu: 150m}}}
gateways: {resources: {requests: {cpu: 150m}}}
load: {resources: {requests: {cpu: 100m}}, parameters: {ordersPerSecond: 1, measuredSeconds: 10, restaurants: 1}}
END

# The Secret is the manual's, with a token secret for drills.
create_database_and_secret() {
  export PASSWORD DATABASE_CA=database.pem
  PASSWORD=$(openssl rand -hex 16)
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database -addext subjectAltName=DNS:database \
    -keyout database.key -out database.pem
  kubectl create secret generic database --from-file=database.pem --from-file=database.key --from-literal=password="$PASSWORD"
  wait_for kubectl get serviceaccount default
  kubectl create --filename "$root/Tests/Containers/database.yaml"
  kubectl wait --for=condition=Ready pod/database --timeout=5m
  from_manual operate/kubernetes.md 'kubectl create secret'
  openssl rand -hex 32 | tr -d '\n' > secret/token-secret
  kubectl patch secret stonepot --patch "{\"stringData\": {\"token-secret\": \"$(cat secret/token-secret)\"}}"
}

# Lets drills reach the gateways of a release, as an ingress would.
expose() {
  local address port
  kubectl expose service "$1" --name=outside --type=NodePort --target-port=http > /dev/null
  address=$(kubectl get nodes --output=jsonpath='{.items[0].status.addresses[?(@.type=="InternalIP")].address}')
  port=$(kubectl get service outside --output=jsonpath='{.spec.ports[0].nodePort}')
  export URL=http://${address%% *}:$port
  drill_options+=(--url "${URL/http/ws}" --api-key-file secret/admin-token --token-secret-file secret/token-secret)
}

# usage: has_nodes COUNT      and each has its slots
has_nodes() {
  curl --silent --fail --max-time 5 --header "Authorization: Bearer $(cat secret/admin-token)" "$URL/v1/cluster" |
    jq --exit-status --argjson count "$1" \
      '.unownedSlots == 0 and ([.members[] | select(.kind == "node" and .slots > 512 / $count)] | length) == $count'
}

# usage: all_run IMAGE      and no container has been restarted
all_run() {
  kubectl get pods --selector 'part in (node, gateway)' --output=json | jq --exit-status --arg image "$1" '
    (.items | length) == 5 and all(.items[]; .spec.containers[0].image == $image and (.status.containerStatuses[0] | .ready and .restartCount == 0))'
}

upgrade() {
  from_manual operate/kubernetes.md featureLevel=hold
  wait_for all_run "$NEW"
  wait_for has_nodes 3
}
