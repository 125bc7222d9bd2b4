/* The default OCR rules, data/recognition/papers.yaml, embedded in the executable. */
#pragma once
#include "base/embedded.h"

extern const struct embedded_file built_in_papers[];
extern const size_t               built_in_papers_n;
