import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vitest/config'

// The unit tests of the page logic. The other scripts in tests/ need Chromium and a running server.
export default defineConfig({
  plugins: [vue()],
  test: { include: ['tests/unit/*.test.js'], pool: 'threads', maxWorkers: 1 },
})
