apiVersion: v2
name: stonepot
description: A room cluster for group food orders. It needs a PostgreSQL database.
version: 0.6.0
appVersion: 0.6.0
# For the gateways' preStop sleep.
kubeVersion: ">=1.30.0-0"
