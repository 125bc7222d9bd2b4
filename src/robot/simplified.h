/* A value in the characters that rules and papers of the mainland are written in. Pure. */
#pragma once
#include "base/buf.h"

/* Appends text (UTF-8) with 號 as 号, and with full-width digits, letters and the marks within
 * numbers as ASCII. Not for names of people, which are theirs as they write them. */
enum gz_err simplified_add(struct bytes text, struct buf *out);
