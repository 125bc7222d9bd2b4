import { onUnmounted, ref, watch, type Ref } from 'vue'

/**
 * Loads an uncached image as an object URL. The old image stays until the new one is decoded, so
 * that a live view does not flicker.
 */
export const useScreenshot = (
  src: () => string | undefined,
): { url: Ref<string>; failed: Ref<boolean> } => {
  const url = ref('')
  const failed = ref(false)
  const replaceUrl = (next: string) => {
    URL.revokeObjectURL(url.value)
    url.value = next
  }
  const loadImage = async (wanted?: string) => {
    if (!wanted) return replaceUrl('')
    const answer = await fetch(wanted).catch(() => undefined)
    if (wanted !== src()) return // a newer image was requested
    failed.value = !answer?.ok
    if (!answer?.ok) return
    const next = URL.createObjectURL(await answer.blob())
    const image = new Image()
    image.src = next
    await image.decode().catch(() => undefined)
    if (wanted === src()) replaceUrl(next)
    else URL.revokeObjectURL(next)
  }
  watch(src, loadImage, { immediate: true })
  onUnmounted(() => replaceUrl(''))
  return { url, failed }
}
