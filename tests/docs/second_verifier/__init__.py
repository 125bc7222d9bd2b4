"""A verifier written from docs/format.md and docs/network.md alone, to show that they suffice.

It shares nothing with the product. When it needs a rule that those pages lack, mend the page.
It reads neither PDFs nor packages, and checks time stamps by their form only.
"""
