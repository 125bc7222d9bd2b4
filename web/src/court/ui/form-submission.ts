import { ref, type Ref } from 'vue'

interface FormSubmissionState {
  isSending: Ref<boolean>
  refusal: Ref<string>
  attempt: (send: () => Promise<unknown>) => Promise<void>
}

/**
 * Tracks the submission of a form that is sent at once, without an undo period. If the server
 * rejects it, `refusal` holds the error message and the form keeps its input.
 */
export const useFormSubmission = (): FormSubmissionState => {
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
