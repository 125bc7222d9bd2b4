/* Papers that share the glass of a copier need not lie the same way: a card goes sideways below a
 * licence, or its back stands on its head. */
#pragma once
#include "document/recognition/page_read.h"

/* Long boxes that run down the page, and the short ones that are nearer to them than to lines, move
 * to *out if they read well in one of their directions. *out is {0} before, and stays so else. */
enum gz_err turned_boxes_take_sideways(const struct page_reader *r, const struct picture *p,
                                       struct text_boxes *boxes, struct text_boxes *out);
/* Likewise lines that read badly, and well from their other end. t has no places yet. */
enum gz_err turned_boxes_take_down(const struct page_reader *r, const struct picture *p,
                                   struct page_text *t, struct text_boxes *out);
/* They are read, and go behind the ordered lines of the page. Their places are those of a paper
 * that lies upright below it. */
enum gz_err turned_boxes_read(const struct page_reader *r, const struct picture *p,
                              const struct text_boxes *boxes, struct page_text *t);
