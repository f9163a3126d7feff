const {RedisCacheAdapter} = require('parse-server');

module.exports = {
  appId: 'notes',
  masterKey: 'test',
  serverURL: 'http://127.0.0.1:1337/parse',
  allowClientClassCreation: true,
  databaseURI: 'postgres://postgres@db/postgres',
  cacheAdapter: new RedisCacheAdapter({url: 'redis://redis'}),
};
