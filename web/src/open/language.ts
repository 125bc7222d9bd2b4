import { computed, type ComputedRef } from 'vue'
import { useRoute } from 'vue-router'
import { translationsByLanguage, type Language, type Translations } from './translations'

/** The page's language. It is part of the URL, so that a link preserves it. */
export const useLanguage = (): ComputedRef<Language> => {
  const route = useRoute()
  return computed(() => (route.query.lang === 'en' ? 'en' : 'zh'))
}
export const useTranslations = (): ComputedRef<Translations> => {
  const language = useLanguage()
  return computed(() => translationsByLanguage[language.value])
}
