// The script of the site's pages. Each of them can be read without it.

import { keepAnchorsInPage } from './anchors';
import { followReadersStep } from './change_it';
import { markChapters } from './chapters';
import { addCopyButtons } from './copy_buttons';
import { pointEmbedCodeHere } from './embed';
import { startFiguresEarly } from './figures';
import { keepLanguage } from './language';
import { leaveMovedPage } from './moved';
import { connectPasteBox } from './paste_box';
import { returnToRunOnPlay } from './play_link';
import { markProgress } from './progress';

leaveMovedPage();
keepAnchorsInPage();
addCopyButtons();
pointEmbedCodeHere();
connectPasteBox();
keepLanguage();
returnToRunOnPlay();
markChapters();
markProgress();
followReadersStep();
void startFiguresEarly();
