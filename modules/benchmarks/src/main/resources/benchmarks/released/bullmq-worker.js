const {Worker} = require('bullmq');

const worker = new Worker('mails', async job => console.log(`sent ${job.id}`), {connection: {host: 'redis'}});
worker.on('error', error => console.log(error.message));
process.on('SIGTERM', () => worker.close().then(() => process.exit()));
