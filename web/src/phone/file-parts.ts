/** What FileButton.vue loads at its first press, in one request. */
export { askFacts, isPaper, startSaving } from './file'
export { default as FileViewer } from './FileViewer.vue'
export { default as SavingNote } from './SavingNote.vue'
