// A document is locked for a quick edit, or for a slow export. An export is published only if it has kept its lock.
const {setTimeout: sleep} = require('timers/promises');
const Redis = require('ioredis');
const {Mutex} = require('redis-semaphore');
const serve = require('./serve');

const PAGES = 30;
const log = error => console.log(error.message);
const redis = new Redis({host: 'redis', maxRetriesPerRequest: null}).on('error', log);
const mutexOf = id => new Mutex(redis, id, {acquireAttemptsLimit: 1, onLockLost: log});

async function exportPages(id, mutex) {
  try {
    const pageTimes = [];
    while (pageTimes.length < PAGES && mutex.isAcquired) {
      pageTimes.push(Date.now());
      await redis.get(`revision:${id}`);
      await sleep(1000);
    }
    if (mutex.isAcquired) await redis.rpush(`exports:${id}`, JSON.stringify(pageTimes));
  } finally {
    await mutex.release();
  }
}

serve({
  async 'POST /edits'(id) {
    const mutex = mutexOf(id);
    const began = Date.now();
    if (!await mutex.tryAcquire()) return [409];
    await redis.incr(`revision:${id}`).finally(() => mutex.release());
    return [200, {began, ended: Date.now()}];
  },
  async 'POST /exports'(id) {
    const mutex = mutexOf(id);
    if (!await mutex.tryAcquire()) return [409];
    exportPages(id, mutex).catch(log);
    return [202];
  },
  async 'GET /exports'(id) {
    return [200, (await redis.lrange(`exports:${id}`, 0, -1)).map(entry => JSON.parse(entry))];
  },
});
