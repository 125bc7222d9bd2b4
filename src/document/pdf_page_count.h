/* Counts the pages of a PDF. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

/* Sets *out to the PDF's page count. Returns GZ_MALFORMED if the PDF cannot be read. */
enum gz_err pdf_count_pages(struct bytes pdf, size_t *out);
