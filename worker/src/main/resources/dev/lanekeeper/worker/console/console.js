// Adds keyboard shortcuts, and refreshes the content while the page is visible. Every page works
// without this script.
(() => {
  'use strict';
  const one = (selector) => document.querySelector(selector);

  // A refresh must not disturb an operator who is reading, selecting or typing.
  const isBusy = () => {
    const live = one('#live');
    const focused = document.activeElement;
    return document.hidden
      || !live
      || !live.dataset.live
      || one('dialog[open]')
      || live.querySelector('input:checked, details[open]')
      || (live.contains(focused) && focused.matches('input, select, textarea, button'))
      || !document.getSelection().isCollapsed;
  };

  const REFRESH_SECONDS = 5;
  const TIMEOUT_MILLIS = 20000;

  // A page with fixed content only refreshes its banner.
  const refresh = () => {
    const url = one('#live')?.dataset.live ? location.href : one('#banner')?.dataset.url;
    if (url && !document.hidden) {
      htmx.ajax('GET', url, {target: '#live', select: '#live', swap: 'outerHTML'}).catch(() => {
        // The listeners below show the failure.
      });
    }
  };
  let waited = 0;
  setInterval(() => {
    waited += 1;
    if (waited >= Number(one('#live')?.dataset.live ?? REFRESH_SECONDS)) {
      waited = 0;
      refresh();
    }
  }, 1000);
  document.addEventListener('visibilitychange', refresh);

  const isRefresh = (event) => event.detail.target && event.detail.target.id === 'live';

  // An old headline must not look like the current state.
  const showFailure = (reason) => {
    const banner = one('#lost');
    if (banner) {
      banner.textContent = `${reason}. You see an old state.`;
      banner.hidden = false;
    }
    const headline = document.createElement('h1');
    headline.className = 'headline bad';
    headline.textContent = reason;
    one('#headline')?.replaceChildren(headline);
  };

  // These parts are also updated while the operator is busy with the content.
  const showState = (response) => {
    one('#lost').hidden = true;
    const version = (part) => part.dataset.version ?? part.innerHTML;
    for (const selector of ['#banner', '#headline', '#clock']) {
      const [old, fresh] = [one(selector), response.querySelector(selector)];
      if (old && fresh && version(old) !== version(fresh)) {
        old.replaceWith(fresh);
        htmx.process(fresh);
      }
    }
  };

  document.addEventListener('htmx:configRequest', (event) => {
    if (isRefresh(event)) {
      event.detail.timeout = TIMEOUT_MILLIS;
    }
  });
  document.addEventListener('htmx:timeout', () => showFailure('The state is unknown'));
  document.addEventListener('htmx:sendError', () => showFailure('The console does not answer'));
  document.addEventListener('htmx:beforeSwap', (event) => {
    if (!isRefresh(event)) {
      return;
    }
    const {xhr, target} = event.detail;
    const response = new DOMParser().parseFromString(xhr.responseText, 'text/html');
    const failed = xhr.status >= 400;
    // The operator may have opened a form, or another page, since the request.
    const isSamePage = document.contains(target);
    event.detail.shouldSwap = isSamePage && !failed && !isBusy() && response.querySelector('#live') !== null;
    current = place();
    if (isSamePage && failed) {
      showFailure(response.querySelector('main.alone h1')?.textContent ?? 'The console does not answer');
    } else if (isSamePage) {
      showState(response);
    }
  });
  document.addEventListener('htmx:afterSwap', () => mark(current));

  // The link that the console prints has the token behind the #, where no server sees it.
  const takeToken = () => {
    const token = one('#token');
    if (token && location.hash.length > 1) {
      token.value = location.hash.slice(1);
      token.closest('label').hidden = true;
      one('#token-help').hidden = true;
      history.replaceState(null, '', location.pathname + location.search);
      // A console that allows changes also needs the operator's name.
      if (token.form.checkValidity()) {
        token.form.submit();
      }
    }
  };
  takeToken();
  addEventListener('hashchange', takeToken);

  const rows = () => [...document.querySelectorAll('.rows tbody tr')];
  const place = () => rows().findIndex((row) => row.classList.contains('current'));
  let current = -1;
  const mark = (index) => {
    rows().forEach((row, i) => row.classList.toggle('current', i === index));
  };
  const move = (step) => {
    const all = rows();
    if (all.length > 0) {
      current = Math.min(all.length - 1, Math.max(0, place() + step));
      mark(current);
      all[current].scrollIntoView({block: 'nearest'});
    }
  };

  const open = () => {
    const link = one('.rows tr.current a.open');
    if (link) {
      link.click();
    }
  };
  const select = () => one('.rows tr.current input[type=checkbox]')?.click();
  const redrive = () => {
    if (one('.rows tr.current') && !one('.rows input:checked')) {
      select();
    }
    (one('.rows tr.current [data-key=r]') ?? one('[data-key=r]'))?.click();
  };
  const help = () => one('#help')?.showModal();
  const keys = {
    '/': () => one('#find')?.focus(),
    j: () => move(1),
    k: () => move(-1),
    x: select,
    r: redrive,
    Enter: open,
    '?': help,
  };
  document.addEventListener('keydown', (event) => {
    const isTyping = event.target.matches('input, select, textarea, button, a');
    const isText = event.target.matches('input:not([type=checkbox]), select, textarea');
    if (event.ctrlKey || event.metaKey || event.altKey || one('dialog[open]') || isText) {
      return;
    }
    if (keys[event.key] && !(event.key === 'Enter' && isTyping)) {
      event.preventDefault();
      keys[event.key]();
    }
  });
  document.addEventListener('click', (event) => {
    if (event.target.closest('#keys')) {
      help();
    }
  });
})();
