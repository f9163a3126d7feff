// No edit had the lock in the middle of a published export.
const {events, violated, valid} = require('./history');

// Any lease can expire. Its holder learns that at the next refresh, up to 8 s later, so the last pages prove nothing.
const UNCONFIRMED_PAGES = 12;

const edits = events('ok', 'edit');
const lists = events('ok', 'exports');
for (const list of lists) {
  for (const pageTimes of list.value) {
    const edit = edits.find(({key, value}) => key === list.key && pageTimes[0] < value.began && value.ended < pageTimes.at(-UNCONFIRMED_PAGES));
    if (edit) {
      violated({
        kind: 'unnoticed loss',
        sentence: `an edit had the lock of ${edit.key} during an export, which still counted it as its own after a refresh`,
        operations: [edit.index, list.index],
        wait: false,
      });
    }
  }
}
valid(lists.length, 'documents had no edit during an export');
