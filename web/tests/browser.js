// Debian's Chromium in its program for work without a window, which takes half the processor's time.
import { chromium } from 'playwright-core'

export const openBrowser = () =>
  chromium.launch({
    executablePath: '/usr/bin/chromium-headless-shell',
    args: ['--no-sandbox', '--lang=zh-CN'],
  })
