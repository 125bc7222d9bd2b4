<script setup lang="ts">
import { computed, reactive } from 'vue'
import { monthDay } from '../common/format'
import {
  defendantFileAt,
  holdDefendantOrder,
  isDefendantOrderHeld,
  type Defendant,
  type Defendants,
} from './defendants'

/** The defendants' requests that wait for the judge. */
const props = defineProps<{ one: Defendants }>()
const parties = computed(() => props.one.parties.filter((who) => !who.is_closed))
const requests = computed(() =>
  parties.value.flatMap((who) =>
    who.papers
      .filter((p) => p.ruling === 'open')
      .map((paper) => ({
        who,
        paper,
        key: `${who.place}-${paper.number}`,
        isHeld: isDefendantOrderHeld(props.one, who, { act: 'decide', paper: paper.number }),
      })),
  ),
)
const ways = computed(() =>
  parties.value.flatMap((who) =>
    who.ways
      .filter((w) => w.way === 'asked')
      .map(({ step, label }) => ({
        who,
        step,
        label,
        isHeld: isDefendantOrderHeld(props.one, who, { act: 'way', step }),
      })),
  ),
)
const reasons = reactive<Record<string, string>>({})
const decide = ({ who, paper, key }: (typeof requests.value)[number], granted: boolean) =>
  holdDefendantOrder(props.one, who, `${granted ? '准许' : '不准许'}“${paper.title}”`, {
    act: 'decide',
    paper: paper.number,
    granted,
    text: reasons[key],
  })
const WAYS = { off: '改为线下', on: '仍在线办理' }
const setWay = (who: Defendant, step: string, way: keyof typeof WAYS) =>
  holdDefendantOrder(props.one, who, WAYS[way], { act: 'way', step, way })
</script>

<template>
  <section v-if="requests.length + ways.length" class="panel" aria-label="待决定的申请">
    <h2>待决定的申请</h2>
    <div v-for="r in requests" :key="r.key" class="request">
      <p>
        {{ r.who.label }} {{ monthDay(r.paper.came_on) }}
        <a :href="defendantFileAt(one, r.who, r.paper.number)" target="_blank" rel="noopener">{{
          r.paper.title
        }}</a>
      </p>
      <p class="soft">{{ r.paper.text }}</p>
      <div class="fields">
        <label class="wide"
          >理由（不准许的必填，被告可见）<input v-model.trim="reasons[r.key]" maxlength="500"
        /></label>
      </div>
      <el-button :disabled="r.isHeld" @click="decide(r, true)">准许</el-button>
      <el-button :disabled="r.isHeld || !reasons[r.key]" @click="decide(r, false)"
        >不准许</el-button
      >
    </div>
    <div v-for="w in ways" :key="w.who.place + w.step" class="request">
      <p>{{ w.who.label }}申请{{ w.label }}改为线下</p>
      <el-button
        v-for="(word, way) in WAYS"
        :key="way"
        :disabled="w.isHeld"
        @click="setWay(w.who, w.step, way)"
        >{{ word }}</el-button
      >
    </div>
  </section>
</template>

<style scoped src="./fields.css"></style>
<style scoped>
section {
  margin-bottom: 16px;
  padding: 14px 18px;
  overflow-wrap: anywhere;
}
.request {
  margin-top: 10px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
</style>
