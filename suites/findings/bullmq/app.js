// PUT /ID adds a job. GET /ID answers 200 once the worker has completed that job, and 404 until then.
const {Queue, Worker} = require('bullmq');
const http = require('node:http');

const connection = {host: 'redis'};
const log = error => console.log(error.message);
const queue = new Queue('jobs', {connection}).on('error', log);
new Worker('jobs', async () => {}, {connection}).on('error', log);

async function status(method, jobId) {
  if (method === 'PUT') {
    await queue.add('job', {}, {jobId});
    return 201;
  }
  return (await queue.getJobState(jobId)) === 'completed' ? 200 : 404;
}

http.createServer(async (request, response) => {
  response.writeHead(await status(request.method, request.url.slice(1)).catch(() => 503)).end();
}).listen(8000);
