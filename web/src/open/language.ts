import { computed, type ComputedRef } from 'vue'
import { useRoute } from 'vue-router'
import { selfSigner } from './member-names'
import { selfSignedTexts } from './self-signed-texts'
import { translationsByLanguage, type Language, type Translations } from './translations'

/** The page's language. It is part of the URL, so that a link preserves it. */
export const useLanguage = (): ComputedRef<Language> => {
  const route = useRoute()
  return computed(() => (route.query.lang === 'en' ? 'en' : 'zh'))
}
/**
 * A result says through `isSelfSigned` whether only the bank has signed. Where it cannot tell, and
 * on all other pages, the state of the serving bank decides.
 */
export const useTranslations = (
  isSelfSigned: () => boolean | undefined = () => undefined,
): ComputedRef<Translations> => {
  const language = useLanguage()
  return computed(() => {
    const texts = (isSelfSigned() ?? !!selfSigner.value) ? selfSignedTexts : translationsByLanguage
    return texts[language.value]
  })
}
