const {createClient} = require('redis');
const serveNotes = require('./notes');

createClient({url: 'redis://redis'}).on('error', error => console.log(error.message)).connect().then(serveNotes);
