const {Queue} = require('bullmq');
const serve = require('./serve');

const queue = new Queue('mails', {connection: {host: 'redis'}}).on('error', error => console.log(error.message));

serve({
  async 'PUT /jobs'(id) {
    await queue.add('mail', {}, {jobId: `mail-${id}`});
    return [201];
  },
  async 'GET /jobs'() {
    return [200, await queue.getJobCounts()];
  },
});
