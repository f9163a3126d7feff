compose: {file: compose.yaml, without: [mailer]}
http: {to: "app:8000"}
ready: "http://{ip}:{client}/"
operations: {add: {http: POST /}}
