/* The font files of the process, which all its threads share. Cairo keeps ten of them open, and
 * closes one for the next even while another thread begins to use it; it also lends out a face
 * without its lock. So each file is opened here before anything is drawn with it, and stays open.
 */
#pragma once
#include "document/font.h"
#include "document/glyph.h"

struct font_file;

/* The installed fonts' folder, as fonts_open describes it. False: no fonts are there. */
bool               font_folder_find(char out[FONT_PATH_MAX]);
/* It lives as long as the process. NULL: the file cannot be read. */
struct font_file  *font_file_open(const char *path);
cairo_font_face_t *font_file_face(const struct font_file *f);
/* Sets the index and the advance of the character's glyph. False: the font has none. */
bool               font_file_glyph(struct font_file *f, uint32_t rune, struct glyph *out);
