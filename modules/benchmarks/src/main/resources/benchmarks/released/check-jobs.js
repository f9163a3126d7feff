// In the end, every accepted job has finished. BullMQ may fail one whose worker died twice.
const {events, violated, valid} = require('./history');

const count = events('ok', 'count').at(-1);
if (!count) valid(0, 'counts of the jobs were read');

const accepted = events('ok', 'submit').length;
const {waiting, active, completed, failed} = count.value;
if (waiting || active || completed + failed < accepted) {
  violated({
    kind: waiting && !active ? 'idle worker' : 'unfinished job',
    sentence: `${accepted} jobs were accepted; ${completed + failed} have finished, ${active} are active, and ${waiting} still wait`,
    operations: [count.index],
  });
}
valid(accepted, 'accepted jobs have finished');
