<script setup lang="ts">
import { computed } from 'vue'
import { unprintable } from './form-draft'

/**
 * This warning lists typed characters that the court cannot print. The court would refuse a
 * document that contains them.
 */
const LISTED_CHARACTERS_MAX = 8
const props = defineProps<{ text: string }>()
const found = computed(() => unprintable.value.filter((one) => props.text.includes(one)))
const characterOrCodePoint = (character: string) =>
  /\p{Cf}/u.test(character)
    ? `U+${character.codePointAt(0)!.toString(16).toUpperCase()}`
    : character
const names = computed(() => found.value.slice(0, LISTED_CHARACTERS_MAX).map(characterOrCodePoint))
const hasLetters = computed(() => found.value.some((one) => /\p{L}/u.test(one)))
</script>

<template>
  <p v-if="found.length" class="refusal" role="alert">
    法院的文书印不出<template v-for="name in names" :key="name"
      >“<bdi>{{ name }}</bdi
      >”</template
    >{{ found.length > LISTED_CHARACTERS_MAX ? '等字符' : '' }}。请删掉，或者换成常用字。<template
      v-if="hasLetters"
      >想用这种文字说，请写在纸上，<RouterLink to="/mine">拍照交给法院</RouterLink>，或者<RouterLink
        to="/paper"
        >用纸办</RouterLink
      >。</template
    >
  </p>
</template>
