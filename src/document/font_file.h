/* Font files shared by all threads of the process. Each is opened before any drawing and never
 * closed, because Cairo's own opening and closing of font files is not thread-safe. */
#pragma once
#include "document/font.h"
#include "document/glyph.h"

struct font_file;

/* Finds the folder of the installed fonts (see fonts_open). Returns false if there is none. */
bool               font_folder_find(char out[FONT_PATH_MAX]);
/* Opens a font file, which stays valid until the process ends. NULL if it cannot be read. */
struct font_file  *font_file_open(const char *path);
cairo_font_face_t *font_file_face(const struct font_file *f);
/* Sets the glyph index and advance for `rune`. Returns false if the font lacks the character. */
bool               font_file_glyph(struct font_file *f, uint32_t rune, struct glyph *out);
