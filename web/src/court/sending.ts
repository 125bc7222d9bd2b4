import { ref, type Ref } from 'vue'

interface Sending {
  isSending: Ref<boolean>
  refusal: Ref<string>
  attempt: (send: () => Promise<unknown>) => Promise<void>
}

/** For a form that is sent at once: it keeps what was typed and shows the server's refusal. */
export const useSending = (): Sending => {
  const isSending = ref(false)
  const refusal = ref('')
  const attempt = async (send: () => Promise<unknown>) => {
    if (isSending.value) return
    isSending.value = true
    refusal.value = ''
    await send().catch((error: Error) => (refusal.value = error.message))
    isSending.value = false
  }
  return { isSending, refusal, attempt }
}
