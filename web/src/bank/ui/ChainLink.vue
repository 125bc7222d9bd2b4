<template>
  <span class="soft no-print"
    >已上链存证，<a href="/chain" target="_blank" rel="noopener">查看链上状态</a></span
  >
</template>
