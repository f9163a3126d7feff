// Serves JSON at port 8000. The route 'PUT /notes' gets the id and the body of PUT /notes/ID, and returns [status, body].
const http = require('http');
const {text} = require('stream/consumers');

module.exports = routes => http.createServer(async (request, response) => {
  try {
    const [, collection, id] = request.url.split('/');
    const body = JSON.parse(await text(request) || '{}');
    const [status, answer = {}] = await routes[`${request.method} /${collection}`](id, body);
    response.statusCode = status;
    response.end(JSON.stringify(answer));
  } catch (error) {
    console.log(`${request.method} ${request.url}: ${error.message}`);
    response.statusCode = 500;
    response.end();
  }
}).listen(8000);
