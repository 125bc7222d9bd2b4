/* Defines a constant LEGAL_<name>_PPM (parts per million) for each statutory rate in
 * data/legal/figures.tbl, which cites the legal sources. Pure. */
#pragma once

#define LEGAL_FIGURE(name, ppm, from, source) LEGAL_##name##_PPM = (ppm),
enum {
#include "../../data/legal/figures.tbl"
};
#undef LEGAL_FIGURE
