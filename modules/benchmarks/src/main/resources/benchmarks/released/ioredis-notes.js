const Redis = require('ioredis');
const serveNotes = require('./notes');

serveNotes(new Redis({host: 'redis'}).on('error', error => console.log(error.message)));
