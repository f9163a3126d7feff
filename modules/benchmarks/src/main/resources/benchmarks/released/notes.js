// Keeps notes in Redis, and counts their revisions. ioredis and node-redis have the same methods for this.
const serve = require('./serve');

module.exports = redis => serve({
  async 'PUT /notes'(id, {text}) {
    await redis.multi().set(`note:${id}`, text).incr(`revision:${id}`).exec();
    return [200];
  },
  async 'GET /notes'(id) {
    const text = await redis.get(`note:${id}`);
    return text === null ? [404] : [200, {text}];
  },
});
