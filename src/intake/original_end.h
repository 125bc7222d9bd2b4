/* Checks that image and OFD files arrived complete, by looking for their end marker or the data
 * that their headers announce. Extra data that a phone or program appended is ignored. */
#pragma once
#include "intake/cell_defect.h"
#include "intake/original_reader.h"

/* Each of these checks returns CELL_FILE_CUT for a truncated file, CELL_FILE_AS_TEXT for one
 * damaged by a text-mode transfer, or CELL_NONE if the file is intact or cannot be judged. */
enum cell_defect jpeg_end_check(struct original_reader *r);
enum cell_defect png_end_check(struct original_reader *r);
enum cell_defect tiff_end_check(struct original_reader *r);
enum cell_defect ofd_end_check(struct original_reader *r);
