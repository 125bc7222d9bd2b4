// Debian's Chromium in its program for work without a window, which takes half the processor's time.
import { chromium } from 'playwright-core'
import { watchAnswers } from './answers.js'

/** A benchmark takes this one, so that it does not measure the checking of answers. */
export const openPlainBrowser = () =>
  chromium.launch({
    executablePath: '/usr/bin/chromium-headless-shell',
    args: ['--no-sandbox', '--lang=zh-CN'],
  })

export const openBrowser = async () => watchAnswers(await openPlainBrowser())
