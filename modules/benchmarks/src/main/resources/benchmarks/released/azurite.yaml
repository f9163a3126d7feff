# The queries are a shared access signature of the account "test", whose key is "test".
name: azurite
inherit: none
services:
  blobs:
    start: [node, node_modules/azurite/dist/src/blob/main.js, --blobHost, 0.0.0.0, --location, "{data}"]
    environment: {AZURITE_ACCOUNTS: "test:dGVzdA=="}
http: {to: "blobs:10000"}
operations:
  save:
    values: {text: unicode 1..5000}
    steps:
      # Azurite saves its metadata only every few seconds, so a crash can lose the container.
      - http: PUT /test/notes?restype=container&sp=rwdlac&ss=b&srt=sco&se=2099-01-01&sv=2019-12-12&sig=7EgcItzQEVQ5COLKvVY0uwpBGhIYf9QLK7SbyFmwtwM%3D
        ok: [201, 409]
      - http: PUT /test/notes/{key}?sp=rwdlac&ss=b&srt=sco&se=2099-01-01&sv=2019-12-12&sig=7EgcItzQEVQ5COLKvVY0uwpBGhIYf9QLK7SbyFmwtwM%3D
        headers: {x-ms-blob-type: BlockBlob}
        body: {text: "{text}"}
  load:
    http: GET /test/notes/{key}?sp=rwdlac&ss=b&srt=sco&se=2099-01-01&sv=2019-12-12&sig=7EgcItzQEVQ5COLKvVY0uwpBGhIYf9QLK7SbyFmwtwM%3D
    absent: [404]
    weight: 1
    at: end
checks: {texts: [node, check-texts.js]}
