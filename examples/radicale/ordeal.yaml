# Radicale, a CardDAV server. Each key is a contact, and its value is the contact's name.
services:
  radicale:
    start: [radicale, --config, radicale.conf]
    files:
      users: "alice:wonderland"
      radicale.conf: |
        [server]
        hosts = 0.0.0.0:5232
        [auth]
        type = htpasswd
        htpasswd_filename = users
        htpasswd_encryption = plain
        [storage]
        filesystem_folder = {data}
http:
  to: radicale:5232
  basic_auth: {user: alice, password: wonderland}
operations:
  setup:
    http: MKCOL /alice/contacts/
    body: <mkcol xmlns="DAV:"><set><prop><resourcetype><collection/><addressbook xmlns="urn:ietf:params:xml:ns:carddav"/></resourcetype></prop></set></mkcol>
    refused: [405]
  read:
    http: GET /alice/contacts/{key}.vcf
    result: {pattern: 'FN:(.*)'}
    version: ETag
    absent: [404]
  write:
    http: &put PUT /alice/contacts/{key}.vcf
    body: &card "BEGIN:VCARD\nVERSION:3.0\nUID:{key}\nFN:{value}\nEND:VCARD\n"
  cas:
    http: *put
    headers: {If-Match: "{version}"}
    body: *card
    refused: [412]
    if_absent: {http: *put, headers: {If-None-Match: "*"}, body: *card, refused: [412]}
claims: {register: linearizable}
