/* Detects the ruled lines (rules) of tables, which show which text belongs to one cell. The search
 * runs beside each text line and follows that line's slant, so a photo need not be straight. */
#pragma once
#include "document/recognition/text_detection.h"

/* The ruled lines of a table that surround a line of text. */
struct ruled_lines_around_text {
    /* The distance in pixels from the text's middle to the ruled line above and below it; 0 if no
     * ruled line is near. */
    float above, below;
    bool  has_rule_at_left; /* A vertical ruled line is just left of the text. */
};
struct ruled_lines_around_text find_ruled_lines_around_text(const struct picture     *p,
                                                            const struct slanted_box *line);
/* Splits each text box that crosses a table's vertical ruled line in two, as long as there are
 * fewer than TEXT_BOXES_MAX boxes. */
void split_boxes_at_ruled_lines(const struct picture *p, struct text_boxes *boxes);
/* Widens each text box to include the character 一 ("one") at either end of its line. The text
 * detection model mistakes that character for a table's ruled line and leaves it out. */
void widen_boxes_to_include_numeral_one(const struct picture *p, struct text_boxes *boxes);

/* Returns the brightness (0 to 255) of one point near the text box `b`. The point's offsets from
 * the box's centre are `along`, in the direction of the text, and `across`, at right angles to
 * it. */
int box_brightness_at(const struct picture *p, const struct slanted_box *b, float along,
                      float across);
