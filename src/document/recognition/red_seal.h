/* A red seal hides the print beneath it from the networks, and its own words run into that print.
 * In red light it is nearly as bright as the paper. */
#pragma once
#include "document/recognition/picture.h"

/* Seals fade that are round or oval, or lie over print. Other red stays, since some forms are
 * printed in it. GZ_MEMORY. */
enum gz_err red_seals_fade(struct picture *p);
