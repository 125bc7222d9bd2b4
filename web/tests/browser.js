// Debian's Chromium in its program for work without a window, which takes half the processor's time.
import { chromium } from 'playwright-core'
import { watchAnswers } from './answers.js'
import { PATIENCE_MS } from './wait.js'

/** A benchmark takes this one, so that it does not measure the checking of answers. */
export const openPlainBrowser = async () => {
  const browser = await chromium.launch({
    executablePath: '/usr/bin/chromium-headless-shell',
    args: ['--no-sandbox', '--lang=zh-CN'],
  })
  return browser.on('context', (context) => context.setDefaultTimeout(PATIENCE_MS))
}

export const openBrowser = async () => watchAnswers(await openPlainBrowser())
