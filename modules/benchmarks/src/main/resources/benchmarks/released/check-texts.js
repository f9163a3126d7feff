// A text that is loaded was saved under that key. It may be old or absent.
const {events, violated, valid} = require('./history');

const saves = events('invoke', 'save');
const loads = events('ok', 'load');
for (const load of loads.filter(load => load.value !== null)) {
  const {text} = load.value;
  if (!saves.some(save => save.key === load.key && save.value.text === text)) {
    violated({
      kind: String(text).includes('\uFFFD') ? 'broken character' : 'foreign value',
      sentence: `${load.key} returned ${JSON.stringify(load.value)}, which nobody saved there`,
      operations: [load.index],
      wait: false,
    });
  }
}
valid(loads.length, 'loads returned only what was saved');
