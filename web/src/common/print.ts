import { ref } from 'vue'

/** True while the page is laid out for paper. What depends on it is drawn before the browser goes
 * on, since Vue draws as soon as the listener has returned. */
export const isPrinting = ref(false)
addEventListener('beforeprint', () => (isPrinting.value = true))
addEventListener('afterprint', () => (isPrinting.value = false))
