import { ref } from 'vue'

/**
 * The large-text preference. It is the only value that this UI keeps in localStorage, and it
 * contains no personal data.
 */
const STORAGE_KEY = 'large-type'

const readLargeTextPreference = (): boolean => {
  try {
    return localStorage.getItem(STORAGE_KEY) === 'yes'
  } catch {
    return false // the browser has no storage
  }
}

export const isLargeText = ref(readLargeTextPreference())

export const setLargeText = (large: boolean): void => {
  isLargeText.value = large
  document.documentElement.classList.toggle('elder', large)
  try {
    if (large) localStorage.setItem(STORAGE_KEY, 'yes')
    else localStorage.removeItem(STORAGE_KEY)
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}
