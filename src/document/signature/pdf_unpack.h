/* What a stream of a PDF's structure holds (ISO 32000-1, 7.4.4): as it is, or packed by Flate, with
 * or without a PNG predictor. Pages use other filters too; this is for cross references and
 * objects. */
#pragma once
#include "base/buf.h"

/* Append the content of a stream with this dictionary, max bytes at most. GZ_LIMIT: it has more.
 * GZ_MALFORMED: damaged, or packed in another way. */
enum gz_err pdf_unpack(struct bytes dictionary, struct bytes packed, size_t max, struct buf *out);
