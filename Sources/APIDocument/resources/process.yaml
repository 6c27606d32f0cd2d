description: Health checks, metrics and this document.

operations:
  GET /healthz:
    id: getHealth
    summary: Liveness check
    responses:
      200: {description: Yes., body: {text/plain: string}}

  GET /readyz:
    id: getReadiness
    summary: Readiness check
    responses:
      200: {description: Yes., body: {text/plain: string}}
      503:
        description: >-
          The store does not accept writes, a gateway reaches no store or knows no owner, a node has not been
          reached by its peers, or the process is starting or stopping.
        body: {text/plain: string}

  GET /v1/process:
    id: getProcess
    summary: Find out which process answers
    description: '`stonepot setup` checks with it that an address leads to its server.'
    responses:
      200:
        description: The process.
        body:
          properties:
            id: {type: string, description: Another one after each start.}
            auth: {type: string, enum: [open, token]}
            monitoring: {type: string, enum: [everybody, operators]}
            publicUrl?: {type: string, description: 'The address of the pages, if `--public-url` is set.'}

  GET /metrics:
    id: getMetrics
    summary: Metrics in Prometheus' text format
    description: >-
      With `--monitoring operators`, requests from other machines and through proxies need the admin token. The format's
      version is 0.0.4.
    responses:
      200: {description: The metrics., body: {text/plain: string}}
    errors: [Unauthorized]

  GET /openapi.json:
    id: getDocument
    summary: This document
    responses:
      200: {description: The document., body: object}
