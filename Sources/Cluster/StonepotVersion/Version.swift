/// The version of all programs and packages. `make format` copies it to the Helm chart and the client's package.json.
package let stonepotVersion = "0.6.0"
