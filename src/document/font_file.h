/* The font files of the process, which all its threads share. Cairo keeps ten of them open, and
 * closes one for the next even while another thread begins to use it; it also lends out a face
 * without its lock. So each file is opened here before anything is drawn with it, and stays open.
 */
#pragma once
#include "document/glyph.h"

struct font_file;

/* It lives as long as the process. NULL: the file cannot be read. */
struct font_file  *font_file_open(const char *path);
cairo_font_face_t *font_file_face(const struct font_file *f);
/* Sets the index and the advance of the character's glyph. False: the font has none. */
bool               font_file_glyph(struct font_file *f, uint32_t rune, struct glyph *out);
